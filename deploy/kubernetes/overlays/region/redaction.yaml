# What only redaction gets. Files are those of redaction.tar.
apiVersion: v1
kind: ConfigMap
metadata: {name: lockgate-redaction, namespace: lockgate}
data:
  LOCKGATE_DATABASE_URL: postgresql+psycopg://redaction@database.example/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://redaction@broker.example:5671/lockgate
  # LOCKGATE_PDF_CERTIFICATE_FILE: /data/keys/pdf.p12
  # LOCKGATE_PDF_CERTIFICATE_PASSWORD_FILE: /data/keys/pdf.password
  # LOCKGATE_PARTNERSHIP_LOGO_FILE: /data/keys/logo.png
  # LOCKGATE_PAGE_DPI: "150"
  # LOCKGATE_OCR: "true"
  # LOCKGATE_REQUIRE_TESSERACT: "true"
  # LOCKGATE_DETECTORS: MODULE:CALLABLE
  # LOCKGATE_NER: "true"
  # LOCKGATE_MODELS_DIR: /opt/venv/share/lockgate/models
  # LOCKGATE_NER_MODEL: /FOLDER
