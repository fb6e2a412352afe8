# Lockgate as containers on one machine: `make up`, `make down`, `make logs`.
#
# Each service has an API and a worker container from one image. Only the proxy publishes ports, on
# 127.0.0.1 unless told otherwise. Each network below is one allowed flow. `prepare` makes keys,
# passwords and certificates once, into one volume for each part, mounted read-only where it runs.
# Settings and images may be set in a file: see docs/runbooks/deployments.md#settings-for-containers.
name: lockgate

x-hardened: &hardened
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  pids_limit: 256
  cpus: 2
  # Without it some engines allow a billion, and the broker makes room for each. Not more: an engine
  # without root's rights starts nothing that asks for more than it has itself.
  ulimits: {nofile: 16384}
  logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

x-lockgate: &lockgate
  <<: *hardened
  image: ${SERVICES_IMAGE:-lockgate:local}
  user: "10001:10001"
  mem_limit: 768m
  tmpfs: ["/tmp:size=512m,mode=1777", "/data:size=512m,uid=10001,gid=10001,mode=0700"]
  shm_size: 512m  # LibreOffice's scratch folder
  stop_grace_period: 45s
  healthcheck: &ready
    test: ["CMD", "python3", "-IS", "/usr/local/lib/lockgate/ready.py"]
    interval: 5s
    timeout: 10s
    retries: 12
    start_period: 600s  # a busy machine starts slowly; whoever is ready sooner is not waited for

x-worker: &worker
  <<: *lockgate
  mem_limit: 3g  # a file is read in a process of its own, which may take 1 GB

# Every setting of docs/settings.md, under the service that reads it. One without a value is passed
# on from the file of variables if it is there. Those with a fixed value wire the containers together.
x-settings: &settings
  LOCKGATE_BASE_URL: ${LOCKGATE_BASE_URL:-https://${SITE_HOST:-localhost}:${SITE_PORT:-8443}}
  LOCKGATE_PROXIES: ${LOCKGATE_PROXIES:-1}
  LOCKGATE_REHEARSAL: ${REHEARSAL:-${LOCKGATE_REHEARSAL:-false}}
  LOCKGATE_DATABASE_PASSWORD_FILE: /data/keys/database.password
  LOCKGATE_BUS_PASSWORD_FILE: /data/keys/bus.password
  LOCKGATE_BUS_CA_FILE: /data/keys/ca.pem
  LOCKGATE_VAULT_URL: http://storage-api:8080/library
  LOCKGATE_FRONT_DESK_URL: http://intake-api:8080
  LOCKGATE_LOG_JSON: ${LOCKGATE_LOG_JSON:-true}
  LOCKGATE_PARTNERSHIP_NAME:
  LOCKGATE_PARTNERSHIP_AREA:
  LOCKGATE_PARTNERSHIP_CONTACT:
  LOCKGATE_CONTACT:
  LOCKGATE_INDEX_PUBLISHED_REVIEWS:
  LOCKGATE_PANEL_NAME:
  LOCKGATE_SOURCES_FROM_MONTHS:
  LOCKGATE_SOURCES_DUE_MONTHS:
  LOCKGATE_CASE_RECORD_YEARS:
  LOCKGATE_REQUIRE_LANDLOCK:
  LOCKGATE_WEB_THREADS:
  LOCKGATE_CORES:
  LOCKGATE_INNER_CA_FILE:
  LOCKGATE_OTLP_URL:

x-intake: &intake
  <<: *settings
  LOCKGATE_DATABASE_URL: postgresql+psycopg://intake@database/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://intake@broker:5671/lockgate
  LOCKGATE_CLAMD_URL: ${CLAMD_URL:-${LOCKGATE_CLAMD_URL:-}}
  LOCKGATE_PRIVACY_NOTICE:
  LOCKGATE_ACCESSIBILITY_STATEMENT:
  LOCKGATE_COOKIE_NOTICE:
  LOCKGATE_OIDC_ISSUER:
  LOCKGATE_OIDC_CLIENT_ID:
  LOCKGATE_OIDC_CLIENT_SECRET_FILE:
  LOCKGATE_NOTIFY_URL:
  LOCKGATE_NOTIFY_TEMPLATE:
  LOCKGATE_NOTIFY_KEY_FILE:
  LOCKGATE_REVIEW_SECTIONS_FILE:
  LOCKGATE_PANEL_ANSWER_DAYS:
  LOCKGATE_REVIEW_CHECK_DAYS:
x-redaction: &redaction
  <<: *settings
  LOCKGATE_DATABASE_URL: postgresql+psycopg://redaction@database/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://redaction@broker:5671/lockgate
  LOCKGATE_PDF_CERTIFICATE_FILE:
  LOCKGATE_PDF_CERTIFICATE_PASSWORD_FILE:
  LOCKGATE_PARTNERSHIP_LOGO_FILE:
  LOCKGATE_PAGE_DPI:
  LOCKGATE_OCR:
  LOCKGATE_REQUIRE_TESSERACT:
  LOCKGATE_DETECTORS:
  LOCKGATE_NER:
  LOCKGATE_MODELS_DIR:
  LOCKGATE_NER_MODEL:
x-storage: &storage
  <<: *settings
  LOCKGATE_DATABASE_URL: postgresql+psycopg://storage@database/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://storage@broker:5671/lockgate
  LOCKGATE_KEYS_URL: ${KEYS_URL:-${LOCKGATE_KEYS_URL:-file:///root-key/root.key}}
  LOCKGATE_ROOT_PASSPHRASE_FILE: ${LOCKGATE_ROOT_PASSPHRASE_FILE:-/data/keys/root.passphrase}
  LOCKGATE_KEYS_SECRET_FILE: ${KEYS_SECRET_FILE:-${LOCKGATE_KEYS_SECRET_FILE:-}}
  LOCKGATE_BLOBS_URL: ${LOCKGATE_BLOBS_URL:-s3+https://object-store:8333/lockgate-objects}
  LOCKGATE_BLOBS_ACCESS_KEY: ${LOCKGATE_BLOBS_ACCESS_KEY-lockgate-objects}
  LOCKGATE_BLOBS_SECRET_KEY_FILE: ${LOCKGATE_BLOBS_SECRET_KEY_FILE-/data/keys/objects.secret}
  LOCKGATE_KEYRING_URL: ${LOCKGATE_KEYRING_URL:-s3+https://object-store:8333/lockgate-keyring}
  LOCKGATE_KEYRING_ACCESS_KEY: ${LOCKGATE_KEYRING_ACCESS_KEY-lockgate-keyring}
  LOCKGATE_KEYRING_SECRET_KEY_FILE: ${LOCKGATE_KEYRING_SECRET_KEY_FILE-/data/keys/keyring.secret}
  LOCKGATE_KEYRING_MIRRORS: ${LOCKGATE_KEYRING_MIRRORS:-file:///keyring}
  LOCKGATE_KEYRING_SNAPSHOT_DAYS:
  LOCKGATE_BLOBS_USE_ROLE:
  LOCKGATE_BACKUP_RECOVERY_KEY_FILE:
  LOCKGATE_BACKUP_DAYS:
  LOCKGATE_LOG_WITNESSES:
  LOCKGATE_SCRUB_MIB_A_SECOND:
  SSL_CERT_FILE: /data/keys/ca.pem
x-notification: &notification
  <<: *settings
  LOCKGATE_DATABASE_URL: postgresql+psycopg://notification@database/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://notification@broker:5671/lockgate
  LOCKGATE_MAIL_URL: ${MAIL_URL:-${LOCKGATE_MAIL_URL:-smtp://mail:2525}}
  LOCKGATE_MAIL_FROM: ${MAIL_FROM:-${LOCKGATE_MAIL_FROM:-lockgate@localhost}}
  LOCKGATE_PANEL_MAILBOX: ${PANEL_MAILBOX:-${LOCKGATE_PANEL_MAILBOX:-}}
  LOCKGATE_DFE_MAILBOX: ${DFE_MAILBOX:-${LOCKGATE_DFE_MAILBOX:-}}
  LOCKGATE_OFSTED_MAILBOX: ${OFSTED_MAILBOX:-${LOCKGATE_OFSTED_MAILBOX:-}}
  LOCKGATE_NSPCC_MAILBOX: ${NSPCC_MAILBOX:-${LOCKGATE_NSPCC_MAILBOX:-}}
  LOCKGATE_PANEL_URL: ${PANEL_URL:-${LOCKGATE_PANEL_URL:-}}
  LOCKGATE_PANEL_KEY_FILE: ${LOCKGATE_PANEL_KEY_FILE:-/data/keys/panel.json}
  LOCKGATE_PANEL_CERTIFICATE_FILE:
  LOCKGATE_PANEL_MAIL_MEGABYTES:
  LOCKGATE_MAIL_PASSWORD_FILE:
  LOCKGATE_MAIL_TOKEN_FILE:
  LOCKGATE_MAIL_TOKEN_URL:
  LOCKGATE_MAIL_CLIENT_ID:
  LOCKGATE_MAIL_CLIENT_SECRET_FILE:

x-servers-up: &servers-up
  prepare: {condition: service_completed_successfully}
  database: {condition: service_healthy}
  broker: {condition: service_healthy}
x-storage-up: &storage-up
  storage-api: {condition: service_healthy}

services:
  # --- once ----------------------------------------------------------------------------------------
  prepare:
    <<: *lockgate
    command:
      - prepare
      - /prepared
      - --site=${SITE_HOST:-localhost}
      - --site=127.0.0.1
      - --group=database=999
      - --group=broker=999
      - --group=openbao=1000
      - --group=proxy=10002
    group_add: ["999", "1000", "10002"]  # so that a server may read what is its own
    network_mode: none
    restart: "no"
    healthcheck: {disable: true}
    volumes:
      - authority:/prepared/authority
      - intake-keys:/prepared/intake
      - redaction-keys:/prepared/redaction
      - storage-keys:/prepared/storage
      - notification-keys:/prepared/notification
      - operator-keys:/prepared/operator
      - database-keys:/prepared/database
      - broker-keys:/prepared/broker
      - object-store-keys:/prepared/object-store
      - openbao-keys:/prepared/openbao
      - proxy-keys:/prepared/proxy
      - panel-keys:/prepared/panel
      - object-store-data:/prepared/store-data  # these two to own them for who writes there
      - transparency-log:/prepared/transparency-log

  buckets:
    <<: *lockgate
    command: [make-buckets]
    environment: *storage
    restart: on-failure:5
    healthcheck: {disable: true}
    networks: [objects]
    volumes: [{type: volume, source: storage-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}, "keyring:/keyring"]
    depends_on:
      object-store: {condition: service_healthy}

  # --- servers -------------------------------------------------------------------------------------
  database:
    <<: *hardened
    image: ${POSTGRES_IMAGE:-postgres:17@sha256:d74eeac9a635390a49bc21bd49fccd973de707e2a53a76ac49b552b8712ec46f}
    user: "999:999"
    entrypoint: [/bin/sh, /etc/lockgate/start.sh]
    mem_limit: 1g
    shm_size: 256m
    stop_signal: SIGINT
    stop_grace_period: 60s
    environment:
      POSTGRES_DB: lockgate
      POSTGRES_PASSWORD_FILE: /prepared/superuser.password
      POSTGRES_INITDB_ARGS: --auth-local=peer --auth-host=scram-sha-256 --data-checksums
      PGDATA: /var/lib/postgresql/data/pgdata
    tmpfs: ["/tmp:size=64m", "/run/postgresql:size=16m,uid=999,gid=999,mode=0700"]
    healthcheck:
      # it listens on the network only once it is set up; the socket tells when it is ready
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/5432 && pg_isready -q -h /run/postgresql -U postgres -d lockgate"]
      interval: 3s
      timeout: 5s
      retries: 20
      start_period: 300s
    networks: [data-intake, data-redaction, data-storage, data-notification, data-operator]
    volumes:
      - database-data:/var/lib/postgresql/data
      - {type: volume, source: database-keys, target: /prepared, read_only: true, volume: {nocopy: true}}
      - ./deploy/compose/database/start.sh:/etc/lockgate/start.sh:ro
      - ./deploy/compose/database/pg_hba.conf:/etc/lockgate/pg_hba.conf:ro
      - ./deploy/compose/database/roles.sh:/docker-entrypoint-initdb.d/roles.sh:ro
    depends_on:
      prepare: {condition: service_completed_successfully}

  broker:
    <<: *hardened
    image: ${RABBITMQ_IMAGE:-rabbitmq:4.3.6@sha256:3e5cc23235b0eb850f604e8ace10d9a9b6d05be3e36730e53522ee9ead707a9e}
    user: "999:999"
    entrypoint: [rabbitmq-server]
    mem_limit: 1g
    stop_grace_period: 60s
    environment:
      HOME: /var/lib/rabbitmq
      RABBITMQ_NODENAME: rabbit@localhost
      RABBITMQ_CONFIG_FILE: /etc/lockgate/rabbitmq.conf
      RABBITMQ_ADVANCED_CONFIG_FILE: /etc/lockgate/advanced.config
      RABBITMQ_ENABLED_PLUGINS_FILE: /etc/lockgate/enabled_plugins
      RABBITMQ_LOGS: "-"
      ERL_EPMD_ADDRESS: 127.0.0.1
      # It sees the machine's memory, not its own limit, and would never say that it is short of it.
      # Without `+IOs false` Erlang 27 can fall into polling without a pause, for half a core.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: >-
        +IOs false
        -kernel inet_dist_use_interface {127,0,0,1}
        -rabbit total_memory_available_override_value 1073741824
    tmpfs: ["/tmp:size=64m", "/var/log/rabbitmq:size=64m,uid=999,gid=999,mode=0700"]
    healthcheck:
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/5671"]
      interval: 3s
      timeout: 5s
      retries: 20
      start_period: 600s
    networks: [data-intake, data-redaction, data-storage, data-notification, data-operator]
    volumes:
      - broker-data:/var/lib/rabbitmq
      - {type: volume, source: broker-keys, target: /prepared, read_only: true, volume: {nocopy: true}}
      - ./deploy/compose/broker/rabbitmq.conf:/etc/lockgate/rabbitmq.conf:ro
      - ./deploy/compose/broker/advanced.config:/etc/lockgate/advanced.config:ro
      - ./deploy/compose/broker/enabled_plugins:/etc/lockgate/enabled_plugins:ro
    depends_on:
      prepare: {condition: service_completed_successfully}

  object-store:
    <<: *hardened
    image: ${OBJECT_STORE_IMAGE:-chrislusf/seaweedfs:4.47@sha256:ce9e796f1fe6f06968f4c04bdaf8f678dad9c8acdfef3d244133d71bfa6bf882}
    user: "10001:10001"
    entrypoint: [/bin/sh, -c, "exec /etc/lockgate/${OBJECT_STORE_KIND:-seaweedfs}.sh"]
    mem_limit: 3g
    pids_limit: 1024
    stop_grace_period: 30s
    tmpfs: ["/tmp:size=256m,mode=1777"]
    healthcheck:
      test: ["CMD", "/etc/lockgate/healthy.sh"]
      interval: 3s
      timeout: 5s
      retries: 20
      start_period: 600s
    networks: [objects]
    volumes:
      - {type: volume, source: object-store-data, target: /data, volume: {nocopy: true}}
      - {type: volume, source: object-store-keys, target: /prepared, read_only: true, volume: {nocopy: true}}
      - ./deploy/compose/object-store:/etc/lockgate:ro
    depends_on:
      prepare: {condition: service_completed_successfully}

  mail:  # catches every e-mail and delivers none: for trying out
    <<: *hardened
    image: ${MAIL_IMAGE:-lockgate-mail:local}
    user: "10003:10003"
    mem_limit: 128m
    tmpfs: ["/tmp:size=16m,mode=1777"]
    healthcheck:
      test: ["CMD", "python3", "-ISc", "import socket; socket.create_connection(('127.0.0.1', 2525), 3)"]
      interval: 10s
      timeout: 5s
      start_period: 120s
    networks: [mail, mail-view]
    volumes: ["mail-data:/mail"]

  proxy:
    <<: *hardened
    image: ${PROXY_IMAGE:-lockgate-proxy:local}
    user: "10002:10002"
    mem_limit: 256m
    environment:
      INTAKE: intake-api:8080
      REDACTION: redaction-api:8080
      STORAGE: storage-api:8080
      NOTIFICATION: notification-api:8080
      CERTIFICATE: /prepared/server.pem
      CERTIFICATE_KEY: /prepared/server.key
      VIEWS: 8025=mail:8025 3000=grafana:3000
    tmpfs: ["/tmp:size=16m,mode=1777", "/run/proxy:size=64m,uid=10002,gid=10002,mode=0700"]
    healthcheck:
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/8443"]
      interval: 3s
      timeout: 5s
      start_period: 120s
    ports:
      - "${SITE_ADDRESS:-127.0.0.1}:${SITE_PORT:-8443}:8443"
      - "127.0.0.1:${MAIL_PORT:-8025}:8025"  # the mail that was caught
      - "127.0.0.1:${DASHBOARDS_PORT:-3000}:3000"  # dashboards, with the profile observability
    networks: [outside, front-intake, front-redaction, front-storage, front-notification, mail-view, dashboards]
    volumes:
      - {type: volume, source: proxy-keys, target: /prepared, read_only: true, volume: {nocopy: true}}
    depends_on:
      intake-api: {condition: service_healthy, restart: true}
      redaction-api: {condition: service_healthy, restart: true}
      storage-api: {condition: service_healthy, restart: true}
      notification-api: {condition: service_healthy, restart: true}

  # --- the four services -----------------------------------------------------------------------------
  intake-api:
    <<: *lockgate
    command: [serve, intake]
    environment: *intake
    networks: [front-intake, data-intake, vault-intake, notices, antivirus]
    volumes: [{type: volume, source: intake-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}]
    depends_on: {<<: [*servers-up, *storage-up]}
  intake-worker:
    <<: *worker
    command: [work, intake]
    environment: *intake
    networks: [data-intake, vault-intake, antivirus]
    volumes: [{type: volume, source: intake-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}]
    depends_on: {<<: [*servers-up, *storage-up]}

  redaction-api:
    <<: *lockgate
    command: [serve, redaction]
    environment: *redaction
    networks: [front-redaction, data-redaction, vault-redaction]
    volumes: [{type: volume, source: redaction-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}]
    depends_on: {<<: [*servers-up, *storage-up]}
  redaction-worker:
    <<: *worker
    command: [work, redaction]
    mem_limit: 4g  # with two processes of the name model
    environment: *redaction
    networks: [data-redaction, vault-redaction]
    volumes: [{type: volume, source: redaction-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}]
    depends_on: {<<: [*servers-up, *storage-up]}

  storage-api:
    <<: *lockgate
    command: [serve, storage]
    environment: *storage
    networks: [front-storage, data-storage, vault-intake, vault-redaction, vault-notification, objects, key-server]
    volumes: &storage-volumes
      - {type: volume, source: storage-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}
      - root-key:/root-key
      - keyring:/keyring
      - {type: volume, source: transparency-log, target: /data/transparency-log, volume: {nocopy: true}}
    depends_on:
      <<: *servers-up
      # It fails while a mirror of the keyring is away, and the site must start all the same.
      buckets: {condition: service_completed_successfully, required: false}
  storage-worker:
    <<: *worker
    command: [work, storage]
    environment: *storage
    networks: [data-storage, vault-intake, objects, key-server]
    volumes: *storage-volumes
    depends_on: {<<: [*servers-up, *storage-up]}

  notification-api:
    <<: *lockgate
    command: [serve, notification]
    environment: *notification
    networks: [front-notification, data-notification, vault-notification, notices, mail, panel]
    volumes: [{type: volume, source: notification-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}]
    depends_on: {<<: [*servers-up, *storage-up]}
  notification-worker:
    <<: *worker
    command: [work, notification]
    environment: *notification
    networks: [data-notification, vault-notification, mail, panel]
    volumes: [{type: volume, source: notification-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}]
    depends_on: {<<: [*servers-up, *storage-up]}

  # --- for commands: docker compose run --rm operator fsck --deep --running ---------------------------
  operator:
    <<: *worker
    profiles: [operator]
    command: [doctor]
    environment:
      <<: *storage
      LOCKGATE_DATABASE_URL: postgresql+psycopg://operator@database/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
      LOCKGATE_DATABASE_PASSWORD_FILE: /prepared/database.password
      LOCKGATE_BUS_URL: amqps://operator@broker:5671/lockgate
      LOCKGATE_BUS_PASSWORD_FILE: /prepared/bus.password
    restart: "no"
    healthcheck: {disable: true}
    networks: [data-operator, objects, key-server]
    volumes:
      - {type: volume, source: storage-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}
      - {type: volume, source: operator-keys, target: /prepared, read_only: true, volume: {nocopy: true}}
      - root-key:/root-key
      - keyring:/keyring
      - {type: volume, source: transparency-log, target: /data/transparency-log, volume: {nocopy: true}}

  # --- as wanted: PROFILES="panel clamd …" -------------------------------------------------------------
  panel:  # the reference receiver of packs, in place of the national Panel
    <<: *lockgate
    profiles: [panel]
    entrypoint: [/opt/venv/bin/python, -m, services.panel_gateway]
    command: [--data=/data, --sender=/data/keys/sender.pem, --host=0.0.0.0, --port=8080]
    stop_signal: SIGINT  # to SIGTERM it would be deaf, as the first process
    tmpfs: ["/tmp:size=64m,mode=1777"]
    healthcheck:
      <<: *ready
      test: ["CMD", "python3", "-ISc", "import socket; socket.create_connection(('127.0.0.1', 8080), 3)"]
    networks: [panel]
    volumes:
      - panel-data:/data
      - {type: volume, source: panel-keys, target: /data/keys, read_only: true, volume: {nocopy: true}}
    depends_on:
      prepare: {condition: service_completed_successfully}

  clamd:  # with CLAMD_URL=tcp://clamd:3310
    <<: *hardened
    profiles: [clamd]
    # The Debian image, because the Alpine one is not built for arm64. Its user `clamav` is 1000.
    image: ${CLAMD_IMAGE:-clamav/clamav-debian:1.4.6@sha256:03a2f641117f0a8c908bac65a63c5e1e4695badc52a340c9d30397d7cebb9154}
    user: "1000:1000"
    entrypoint: [/init-unprivileged]  # the usual one writes outside of /tmp
    environment:  # for freshclam, behind a proxy
      HTTPS_PROXY:
      NO_PROXY:
    mem_limit: 4g
    tmpfs: ["/tmp:size=1g,mode=1777", "/var/log/clamav:size=64m,mode=1777"]
    healthcheck:
      test: ["CMD-SHELL", "printf 'zPING\\0' | nc -w 3 127.0.0.1 3310 | grep -q PONG"]
      interval: 30s
      timeout: 10s
      start_period: 300s
    networks: [antivirus, outside]  # fetches signatures
    volumes:
      - clamd-signatures:/var/lib/clamav
      - ./deploy/compose/antivirus/clamd.conf:/etc/clamav/clamd.conf:ro

  openbao:  # must be made ready and opened by people before the rest starts: docs/runbooks/deployments.md#the-root-key-in-openbao
    <<: *hardened
    profiles: [openbao]
    image: ${OPENBAO_IMAGE:-quay.io/openbao/openbao:2.7.3@sha256:ba4b133eb9586630024e71a617e66f37f29cc3534cdd46a6233e098ceded8dc9}
    user: "100:1000"
    entrypoint: [bao]
    command: [server, -config=/etc/lockgate/openbao.hcl]
    environment:  # for commands inside
      BAO_ADDR: https://openbao:8200
      BAO_CACERT: /prepared/ca.pem
    mem_limit: 512m
    tmpfs: ["/tmp:size=16m,mode=1777"]
    healthcheck:
      test: ["CMD", "nc", "-z", "127.0.0.1", "8200"]
      interval: 10s
      timeout: 5s
      start_period: 120s
    networks: [key-server]
    volumes:
      - openbao-database:/openbao/file  # a folder that the image gives to its user
      - {type: volume, source: openbao-keys, target: /prepared, read_only: true, volume: {nocopy: true}}
      - ./deploy/compose/openbao:/etc/lockgate:ro
    depends_on:
      prepare: {condition: service_completed_successfully}

  prometheus:
    <<: *hardened
    profiles: [observability]
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.13.3@sha256:6976aa8a60fec930796ce5772b8d12da7a318a5daa8d40d69c5c7819a05eeed7}
    user: "65534:65534"
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=30d]
    mem_limit: 1g
    tmpfs: ["/tmp:size=16m,mode=1777"]
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9090/-/ready"]
      interval: 15s
      timeout: 5s
      start_period: 120s
    networks: [data-intake, data-redaction, data-storage, data-notification, dashboards]
    volumes:
      - prometheus-data:/prometheus
      - ./deploy/observability/prometheus:/etc/prometheus:ro

  grafana:
    <<: *hardened
    profiles: [observability]
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.4.0@sha256:b0ae311af06228bcfd4a620504b653db80f5b91e94dc3dc2a5b7dab202bcde20}
    user: "472:0"
    environment:
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
    mem_limit: 512m
    tmpfs: ["/tmp:size=64m,mode=1777"]
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:3000/api/health"]
      interval: 15s
      timeout: 5s
      start_period: 300s
    networks: [dashboards]
    volumes:
      - grafana-data:/var/lib/grafana
      - ./deploy/observability/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/observability/grafana/dashboards:/var/lib/lockgate/dashboards:ro

# Nothing on an internal network reaches the machine's network or the internet.
networks:
  outside: {}
  front-intake: {internal: true}
  front-redaction: {internal: true}
  front-storage: {internal: true}
  front-notification: {internal: true}
  data-intake: {internal: true}
  data-redaction: {internal: true}
  data-storage: {internal: true}
  data-notification: {internal: true}
  data-operator: {internal: true}
  vault-intake: {internal: true}
  vault-redaction: {internal: true}
  vault-notification: {internal: true}
  notices: {internal: true}
  objects: {internal: true}
  key-server: {internal: true}
  antivirus: {internal: true}
  mail: {internal: true}
  mail-view: {internal: true}
  panel: {internal: true}
  dashboards: {internal: true}

volumes:
  # made once, never again: keep a sealed copy of these elsewhere
  authority: {}
  intake-keys: {}
  redaction-keys: {}
  storage-keys: {}
  notification-keys: {}
  operator-keys: {}
  database-keys: {}
  broker-keys: {}
  object-store-keys: {}
  openbao-keys: {}
  proxy-keys: {}
  panel-keys: {}
  root-key: {}
  openbao-database: {}  # holds the root key, where OpenBao is used
  keyring: {}  # never part of a backup: destroying a case depends on it
  # data
  database-data: {}
  broker-data: {}
  object-store-data: {}
  transparency-log: {}
  mail-data: {}
  panel-data: {}
  clamd-signatures: {}
  prometheus-data: {}
  grafana-data: {}
