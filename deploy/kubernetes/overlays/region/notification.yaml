# What only notification gets. Files are those of notification.tar.
apiVersion: v1
kind: ConfigMap
metadata: {name: lockgate-notification, namespace: lockgate}
data:
  LOCKGATE_DATABASE_URL: postgresql+psycopg://notification@database.example/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://notification@broker.example:5671/lockgate
  LOCKGATE_MAIL_URL: smtp+starttls://lockgate@mail.region.example:587
  LOCKGATE_MAIL_FROM: reviews@region.example
  # LOCKGATE_MAIL_TOKEN_FILE: /run/secrets/mail.token
  # LOCKGATE_MAIL_TOKEN_URL: https://login.microsoftonline.com/TENANT/oauth2/v2.0/token
  # LOCKGATE_MAIL_CLIENT_ID: CLIENT
  # LOCKGATE_MAIL_CLIENT_SECRET_FILE: /run/secrets/mail.client
  # LOCKGATE_PANEL_MAILBOX: reviews@panel.example
  # LOCKGATE_PANEL_CERTIFICATE_FILE: /data/keys/panel.pem
  # LOCKGATE_PANEL_MAIL_MEGABYTES: "20"
  # LOCKGATE_DFE_MAILBOX: reviews@dfe.example
  # LOCKGATE_OFSTED_MAILBOX: reviews@ofsted.example
  # LOCKGATE_NSPCC_MAILBOX: reviews@nspcc.example
