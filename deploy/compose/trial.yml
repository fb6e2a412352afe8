# A trial in one container, for made-up records only. Open the link that it prints.
#
#   docker compose -f deploy/compose/trial.yml up --build
#   docker compose -f deploy/compose/trial.yml down --volumes    removes its data
name: lockgate-trial
services:
  trial:
    build:
      context: ../..
      dockerfile: deploy/container/Dockerfile
      target: trial
      network: ${BUILD_NETWORK:-default}
      args:
        EXTRAS: ${EXTRAS-tesseract-ocr libreoffice-writer libreoffice-calc libreoffice-impress}
        MODEL: ${MODEL:-default}
        HF_ENDPOINT: ${HF_ENDPOINT:-https://huggingface.co}
        AUTHORITY: ${AUTHORITY:-}
    environment:
      LOCKGATE_PORT: ${TRIAL_PORT:-8080}
      LOCKGATE_CORES:
    ports: ["127.0.0.1:${TRIAL_PORT:-8080}:${TRIAL_PORT:-8080}"]
    volumes: ["data:/data"]
    tmpfs: ["/tmp:size=512m,mode=1777"]
    shm_size: 512m  # LibreOffice's scratch folder
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ulimits: {nofile: 16384}
    cpus: 2
    mem_limit: 3g
    pids_limit: 256
    stop_grace_period: 45s
volumes:
  data:
