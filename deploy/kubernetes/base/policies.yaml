# Written by ../make.py from its tables; change those.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: nothing
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: names
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: lockgate
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
    ports:
    - protocol: UDP
      port: 53
    - protocol: TCP
      port: 53
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: figures
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: figures
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: In
      values:
      - intake-api
      - intake-worker
      - redaction-api
      - redaction-worker
      - storage-api
      - storage-worker
      - notification-api
      - notification-worker
  policyTypes:
  - Ingress
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: monitoring
    ports:
    - protocol: TCP
      port: 8081
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: people
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: people
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: proxy
  policyTypes:
  - Ingress
  ingress:
  - ports:
    - protocol: TCP
      port: 8443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-proxy
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-proxy
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: proxy
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: intake-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: redaction-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: notification-api
    ports:
    - protocol: TCP
      port: 8080
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-intake-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-intake-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: intake-api
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: antivirus
    ports:
    - protocol: TCP
      port: 3310
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-intake-worker
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-intake-worker
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: intake-worker
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: antivirus
    ports:
    - protocol: TCP
      port: 3310
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-redaction-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-redaction-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: redaction-api
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-redaction-worker
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-redaction-worker
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: redaction-worker
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-notification-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-notification-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: notification-api
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: intake-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: mail
    ports:
    - protocol: TCP
      port: 587
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: panel
    ports:
    - protocol: TCP
      port: 443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-notification-worker
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-notification-worker
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: notification-worker
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: mail
    ports:
    - protocol: TCP
      port: 587
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: panel
    ports:
    - protocol: TCP
      port: 443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-storage-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-storage-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: storage-api
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: intake-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: object-store
    ports:
    - protocol: TCP
      port: 443
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: key-server
    ports:
    - protocol: TCP
      port: 8200
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-storage-worker
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-storage-worker
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: storage-worker
  policyTypes:
  - Egress
  egress:
  - to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: intake-api
    ports:
    - protocol: TCP
      port: 8080
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: collector
    ports:
    - protocol: TCP
      port: 4318
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: object-store
    ports:
    - protocol: TCP
      port: 443
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: key-server
    ports:
    - protocol: TCP
      port: 8200
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-intake-migrate
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-intake-migrate
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: intake-migrate
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-redaction-migrate
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-redaction-migrate
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: redaction-migrate
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-storage-migrate
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-storage-migrate
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: storage-migrate
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-notification-migrate
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-notification-migrate
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: notification-migrate
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-buckets
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-buckets
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: buckets
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: object-store
    ports:
    - protocol: TCP
      port: 443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-operator
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: from-operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: operator
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: database
    ports:
    - protocol: TCP
      port: 5432
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: broker
    ports:
    - protocol: TCP
      port: 5671
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: object-store
    ports:
    - protocol: TCP
      port: 443
  - to:
    - namespaceSelector:
        matchLabels:
          lockgate.example/part: key-server
    ports:
    - protocol: TCP
      port: 8200
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-intake-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: to-intake-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: intake-api
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: proxy
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-api
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: storage-worker
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: notification-api
    ports:
    - protocol: TCP
      port: 8080
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-redaction-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: to-redaction-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: redaction-api
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: proxy
    ports:
    - protocol: TCP
      port: 8080
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-storage-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: to-storage-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: storage-api
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: proxy
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: intake-api
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: intake-worker
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: redaction-api
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: redaction-worker
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: notification-api
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: notification-worker
    ports:
    - protocol: TCP
      port: 8080
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-notification-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: to-notification-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: notification-api
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: proxy
    ports:
    - protocol: TCP
      port: 8080
