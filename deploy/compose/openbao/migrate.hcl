# Copies the data of OpenBao 2.5, still sealed, into the storage of openbao.hcl: see 'Upgrade' in
# CHANGELOG.md#upgrading. OpenBao 2.7 is the last version that can read the old format.
storage_source "file" {
  path = "/old"
}
storage_destination "pebbledb" {
  path = "/openbao/file/pebbledb"
}
