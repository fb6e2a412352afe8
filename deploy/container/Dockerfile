# One image for the four services, one for the proxy in front of them, one that catches mail.
#
#   docker build -f deploy/container/Dockerfile --target lockgate -t lockgate .
#   docker build -f deploy/container/Dockerfile --target proxy -t lockgate-proxy .
#   docker build -f deploy/container/Dockerfile --target mail -t lockgate-mail .
#
# BASE_IMAGE may name a digest. So may PYTHON_IMAGE, whose /usr/local is copied in, because Debian's
# own Python is too old. It must be made from the same release of Debian as BASE_IMAGE.
# EXTRAS installs further Debian packages: tesseract-ocr, the default, reads scans a second time;
# libreoffice-writer, -calc and -impress older office files; libheif1 HEIC pictures.
# The name model comes from HF_ENDPOINT; MODEL=none leaves it out.
# AUTHORITY is a further certificate authority to trust, as PEM. The target `trial` adds the examples.
# numpy and OpenCV are not stripped: their OpenBLAS does not load afterwards.
ARG BASE_IMAGE=debian:trixie-slim
ARG PYTHON_IMAGE=python:3.14-slim-trixie

FROM ${PYTHON_IMAGE} AS interpreter
RUN rm -rf /usr/local/include /usr/local/bin/pip* /usr/local/bin/idle* && cd /usr/local/lib/python3.*[0-9]/ \
 && rm -rf site-packages/pip* test pydoc_data _pyrepl idlelib tkinter turtledemo \
 && python3 -m compileall -q -j 2 --invalidation-mode unchecked-hash .

FROM ${BASE_IMAGE} AS python
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends ca-certificates media-types netbase tzdata \
      libbz2-1.0 libexpat1 libffi8 liblzma5 libsqlite3-0 libuuid1 libzstd1 zlib1g >/dev/null \
 && apt-get clean && rm -rf /var/lib/apt/lists/* /var/log/dpkg.log /var/log/apt /var/cache/apt/*.bin \
      /var/cache/ldconfig/aux-cache /usr/share/doc/* /usr/share/man/*
COPY --from=interpreter /usr/local /usr/local
RUN ldconfig && python3 -B -c 'import bz2, compression.zstd, ctypes, lzma, pyexpat, sqlite3, ssl, zlib'
ARG AUTHORITY=""
RUN if [ -n "${AUTHORITY}" ]; then echo "${AUTHORITY}" > /usr/local/share/ca-certificates/own.crt \
 && update-ca-certificates; fi

FROM python AS tools
ENV PIP_CERT=/etc/ssl/certs/ca-certificates.crt
RUN apt-get update -qq && apt-get install -y -qq --no-install-recommends binutils >/dev/null
WORKDIR /opt/lockgate

FROM tools AS requirements
COPY requirements/base.txt requirements/base.txt
COPY deploy/container/slim.sh deploy/container/slim.sh
RUN --mount=type=cache,target=/root/.cache/pip \
    python3 -m venv --without-pip /opt/venv \
 && python3 -m venv /opt/pip \
 && /opt/pip/bin/pip --python /opt/venv/bin/python install -q --no-compile --require-hashes \
      -r requirements/base.txt \
 && find /opt/venv -depth -type d \
      \( -name tests -o -name test -o -name testing -o -name SelfTest \) -exec rm -rf {} + \
 && sh deploy/container/slim.sh /opt/venv/lib/python3.*/site-packages \
 && find /opt/venv -name '*.so*' -type f ! -path '*numpy*' ! -path '*opencv*' ! -path '*/cv2/*' \
      -exec strip --strip-unneeded {} + \
 && find /opt/venv \( -name '*.pyi' -o -name '*.pyx' -o -name '*.pxd' -o -name '*.pxi' -o -name '*.c' -o -name '*.h' \) -delete \
 && /opt/venv/bin/python -B -c 'import cv2, onnx, onnxruntime' \
 && python3 -m compileall -q -j 2 -x olefile2 --invalidation-mode unchecked-hash /opt/venv/lib

FROM tools AS assets
ENV NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt
COPY requirements/assets.txt requirements/fonts.txt requirements/
COPY deploy/assets deploy/assets
RUN --mount=type=cache,target=/root/.cache/pip \
    mkdir -p shared/web/static \
 && python3 -m venv /opt/node && /opt/node/bin/python deploy/assets/build.py

# The cache keeps the model between builds, so that a change of code does not download it again.
FROM requirements AS model
ARG MODEL=default
ARG HF_ENDPOINT=https://huggingface.co
COPY services services
COPY shared shared
RUN --mount=type=cache,target=/opt/venv/share/lockgate/models,sharing=locked \
    mkdir /opt/models \
 && if [ "${MODEL}" != none ]; then /opt/venv/bin/python -B -m services.cli models fetch \
 && cp /opt/venv/share/lockgate/models/ner* /opt/models; fi

FROM python AS lockgate
ARG EXTRAS="tesseract-ocr"
RUN if [ -n "${EXTRAS}" ]; then apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends ${EXTRAS} >/dev/null \
 && apt-get clean && rm -rf /var/lib/apt/lists/* /var/log/dpkg.log /var/log/apt /var/cache/apt/*.bin; fi
RUN useradd --system --uid 10001 --home-dir /data --no-create-home --shell /usr/sbin/nologin lockgate \
 && install -d -o lockgate -g lockgate -m 0700 /data /root-key /keyring /prepared \
 && for part in authority intake redaction storage notification operator database broker \
      object-store openbao proxy panel store-data transparency-log; do \
      install -d -o lockgate -g lockgate -m 0700 "/prepared/$part"; done
COPY --from=requirements /opt/venv /opt/venv
COPY --from=model /opt/models /opt/venv/share/lockgate/models
COPY LICENSE /opt/lockgate/LICENSE
COPY deploy/container/ready.py /usr/local/lib/lockgate/ready.py
COPY services /opt/lockgate/services
COPY shared /opt/lockgate/shared
COPY --from=assets /opt/lockgate/shared/font_files /opt/lockgate/shared/font_files
COPY --from=assets /opt/lockgate/shared/word_files /opt/lockgate/shared/word_files
COPY --from=assets /opt/lockgate/shared/web/static/govuk /opt/lockgate/shared/web/static/govuk
RUN python3 -m compileall -q --invalidation-mode unchecked-hash /opt/lockgate \
 && printf '#!/bin/sh\nexec /opt/venv/bin/python -m services.cli "$@"\n' > /usr/local/bin/lockgate \
 && chmod 0755 /usr/local/bin/lockgate
WORKDIR /opt/lockgate
ENV PYTHONPATH=/opt/lockgate PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 \
    LOCKGATE_DATA_DIR=/data LOCKGATE_HOST=0.0.0.0 LOCKGATE_PORT=8080 LOCKGATE_MANAGE_PORT=8081 \
    LOCKGATE_LOG_JSON=true OMP_THREAD_LIMIT=1
USER lockgate
VOLUME /data
EXPOSE 8080 8081
HEALTHCHECK --interval=5s --timeout=5s --start-period=120s \
  CMD ["python3", "-IS", "/usr/local/lib/lockgate/ready.py"]
ENTRYPOINT ["lockgate"]

FROM tools AS demo-requirements
COPY requirements/demo.txt requirements/demo.txt
RUN --mount=type=cache,target=/root/.cache/pip \
    python3 -m venv /opt/pip \
 && /opt/pip/bin/pip install -q --require-hashes --target /opt/demo -r requirements/demo.txt

FROM lockgate AS trial
COPY --from=demo-requirements /opt/demo /opt/demo
ENV PYTHONPATH=/opt/lockgate:/opt/demo
CMD ["run", "--trial-link"]

FROM tools AS mail-requirements
COPY requirements/mail.txt requirements/mail.txt
RUN --mount=type=cache,target=/root/.cache/pip \
    python3 -m venv --without-pip /opt/venv \
 && python3 -m venv /opt/pip \
 && /opt/pip/bin/pip --python /opt/venv/bin/python install -q --require-hashes -r requirements/mail.txt

FROM python AS mail
COPY --from=mail-requirements /opt/venv /opt/venv
COPY deploy/compose/mail/catcher.py /opt/mail/catcher.py
RUN useradd --system --uid 10003 --home-dir /mail --no-create-home --shell /usr/sbin/nologin mailcatcher \
 && install -d -o mailcatcher -g mailcatcher -m 0755 /mail
USER mailcatcher
VOLUME /mail
ENTRYPOINT ["/opt/venv/bin/python", "-I", "/opt/mail/catcher.py"]

FROM ${BASE_IMAGE} AS proxy
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends nginx-light gettext-base >/dev/null \
 && apt-get clean && rm -rf /var/lib/apt/lists/* /var/log/dpkg.log /var/log/apt /var/cache/apt/*.bin
COPY deploy/proxy/ /etc/lockgate/
COPY deploy/container/proxy.sh /usr/local/bin/proxy
RUN chmod 0755 /usr/local/bin/proxy && useradd --system --uid 10002 --no-create-home front
USER front
EXPOSE 8443
# What is under way is answered before it ends.
STOPSIGNAL SIGQUIT
ENTRYPOINT ["proxy"]
