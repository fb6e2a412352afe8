# What the operator has in place of storage's.
apiVersion: v1
kind: ConfigMap
metadata: {name: lockgate-operator, namespace: lockgate}
data:
  LOCKGATE_DATABASE_URL: postgresql+psycopg://operator@database.example/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://operator@broker.example:5671/lockgate
