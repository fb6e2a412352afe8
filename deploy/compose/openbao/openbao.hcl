# The key server on a network that only storage is on. It must be made ready and opened by people:
# see docs/runbooks/deployments.md#the-root-key-in-openbao.
storage "pebbledb" {
  path = "/openbao/file/pebbledb"
}
listener "tcp" {
  address       = "0.0.0.0:8200"
  tls_cert_file = "/prepared/server.pem"
  tls_key_file  = "/prepared/server.key"
}
max_lease_ttl = "87600h"  # else storage's token ends when Lockgate is stopped for 32 days
ui            = false
