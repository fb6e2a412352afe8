# What storage's token may do: wrap and unwrap case keys, and rotate the root key.
path "transit/keys/lockgate" { capabilities = ["read"] }
path "transit/encrypt/lockgate" { capabilities = ["update"] }
path "transit/decrypt/lockgate" { capabilities = ["update"] }
path "transit/keys/lockgate/rotate" { capabilities = ["update"] }
path "transit/keys/lockgate/config" { capabilities = ["update"] }
path "transit/keys/lockgate/trim" { capabilities = ["update"] }
# And keep itself alive, where it was made without the policy `default`.
path "auth/token/lookup-self" { capabilities = ["read"] }
path "auth/token/renew-self" { capabilities = ["update"] }
