# Added to docker-compose.yml for real use, by COMPOSE_FILE in production.env.
#
# Each service sees its own folder of SECRETS as /run/secrets. Intake's pages (single sign-on, texts)
# and notification (mail) each get a way out that no other service shares.
x-storage: &storage
  volumes:
    - ${SECRETS:?}/storage:/run/secrets:ro
    - ${KEYRING_MIRROR:?}:/keyring-mirror

services:
  proxy:
    volumes: ["${SECRETS:?}/proxy:/run/secrets:ro"]
    environment: {CERTIFICATE: /run/secrets/site.pem, CERTIFICATE_KEY: /run/secrets/site.key}

  intake-worker: &intake
    volumes: ["${SECRETS:?}/intake:/run/secrets:ro"]
  intake-api:
    <<: *intake
    environment: &way-out
      SSL_CERT_FILE: /run/secrets/ca.pem  # optional, beside the system's
      # Never HTTP_PROXY: it would divert what these containers send to other containers.
      HTTPS_PROXY:
      NO_PROXY:
    networks: [outside-intake]

  redaction-api: &redaction
    volumes: ["${SECRETS:?}/redaction:/run/secrets:ro"]
  redaction-worker: *redaction

  storage-api: *storage
  storage-worker: *storage
  buckets: *storage
  operator: *storage

  notification-api: &notification
    volumes: ["${SECRETS:?}/notification:/run/secrets:ro"]
    environment: *way-out
    networks: [outside-notification]
  notification-worker: *notification

networks:
  outside-intake: {}
  outside-notification: {}
