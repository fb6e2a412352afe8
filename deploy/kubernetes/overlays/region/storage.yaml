# What only storage and the operator get. Files are those of storage.tar.
apiVersion: v1
kind: ConfigMap
metadata: {name: lockgate-storage, namespace: lockgate}
data:
  LOCKGATE_DATABASE_URL: postgresql+psycopg://storage@database.example/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://storage@broker.example:5671/lockgate
  LOCKGATE_KEYS_URL: vault+https://key-server.example:8200/transit/keys/lockgate
  LOCKGATE_BLOBS_URL: s3+https://object-store.example/lockgate-objects
  LOCKGATE_KEYRING_URL: s3+https://object-store.example/lockgate-keyring
  LOCKGATE_KEYRING_MIRRORS: s3+https://object-store.example/lockgate-keyring-mirror
  # LOCKGATE_KEYRING_SNAPSHOT_DAYS: "30"
  LOCKGATE_BACKUP_DAYS: "30"
  # LOCKGATE_BACKUP_RECOVERY_KEY_FILE: /data/keys/recovery.key.public
  # LOCKGATE_ROOT_PASSPHRASE_FILE: /data/keys/root.passphrase
  # LOCKGATE_BLOBS_USE_ROLE: "false"
  # LOCKGATE_LOG_WITNESSES: NAME+ID+KEY@URL
  # LOCKGATE_SCRUB_MIB_A_SECOND: "16"
