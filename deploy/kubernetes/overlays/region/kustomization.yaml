# A region: three of each API, servers that somebody else runs, at addresses of their own. Copy this
# folder and put your own names, addresses and images in.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base, ../../jobs, elsewhere.yaml]
images:
  - {name: lockgate, newName: registry.example/lockgate, newTag: "0.8.0"}
  - {name: lockgate-proxy, newName: registry.example/lockgate-proxy, newTag: "0.8.0"}
replicas:
  - {name: intake-api, count: 3}
  - {name: redaction-api, count: 3}
  - {name: storage-api, count: 3}
  - {name: notification-api, count: 3}
  - {name: proxy, count: 3}
patches:
  - path: addresses.yaml
  - path: intake.yaml
  - path: redaction.yaml
  - path: storage.yaml
  - path: notification.yaml
  - path: operator.yaml
