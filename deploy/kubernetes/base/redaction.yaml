# Written by ../make.py from its tables; change those.
apiVersion: v1
kind: ConfigMap
metadata:
  name: lockgate-redaction
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: lockgate-redaction
data:
  LOCKGATE_DATABASE_URL: postgresql+psycopg://redaction@database.example/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://redaction@broker.example:5671/lockgate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redaction-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: redaction-api
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: redaction-api
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: lockgate
        app.kubernetes.io/component: redaction-api
    spec:
      serviceAccountName: lockgate
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      initContainers:
      - name: keys
        image: lockgate
        command:
        - /bin/sh
        - -ec
        - umask 077; mkdir -p /data/keys && tar -xf /issued/keys.tar -C /data/keys
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
            cpu: '1'
            memory: 64Mi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: issued
          mountPath: /issued
          readOnly: true
      containers:
      - name: lockgate
        image: lockgate
        args:
        - serve
        - redaction
        envFrom:
        - configMapRef:
            name: lockgate
        - configMapRef:
            name: lockgate-redaction
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        resources:
          requests:
            cpu: 100m
            memory: 256Mi
          limits:
            cpu: '2'
            memory: 768Mi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: tmp
          mountPath: /tmp
        ports:
        - name: web
          containerPort: 8080
        - name: manage
          containerPort: 8081
        startupProbe:
          httpGet:
            path: /live
            port: manage
          timeoutSeconds: 5
          periodSeconds: 3
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /live
            port: manage
          timeoutSeconds: 5
          periodSeconds: 15
          failureThreshold: 4
        readinessProbe:
          httpGet:
            path: /ready
            port: manage
          timeoutSeconds: 5
          periodSeconds: 5
          failureThreshold: 2
        lifecycle:
          preStop:
            exec:
              command:
              - sleep
              - '5'
      volumes:
      - name: data
        emptyDir:
          medium: Memory
          sizeLimit: 512Mi
      - name: tmp
        emptyDir:
          sizeLimit: 4Gi
      - name: issued
        secret:
          secretName: lockgate-redaction-keys
          defaultMode: 288
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/component: redaction-api
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redaction-worker
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: redaction-worker
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: redaction-worker
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: lockgate
        app.kubernetes.io/component: redaction-worker
    spec:
      serviceAccountName: lockgate
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      initContainers:
      - name: keys
        image: lockgate
        command:
        - /bin/sh
        - -ec
        - umask 077; mkdir -p /data/keys && tar -xf /issued/keys.tar -C /data/keys
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
            cpu: '1'
            memory: 64Mi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: issued
          mountPath: /issued
          readOnly: true
      containers:
      - name: lockgate
        image: lockgate
        args:
        - work
        - redaction
        envFrom:
        - configMapRef:
            name: lockgate
        - configMapRef:
            name: lockgate-redaction
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        resources:
          requests:
            cpu: 100m
            memory: 2Gi
          limits:
            cpu: '2'
            memory: 4Gi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: tmp
          mountPath: /tmp
        - name: shm
          mountPath: /dev/shm
        ports:
        - name: manage
          containerPort: 8081
        startupProbe:
          httpGet:
            path: /live
            port: manage
          timeoutSeconds: 5
          periodSeconds: 3
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /live
            port: manage
          timeoutSeconds: 5
          periodSeconds: 15
          failureThreshold: 4
        readinessProbe:
          httpGet:
            path: /ready
            port: manage
          timeoutSeconds: 5
          periodSeconds: 5
          failureThreshold: 2
      volumes:
      - name: data
        emptyDir:
          medium: Memory
          sizeLimit: 512Mi
      - name: tmp
        emptyDir:
          sizeLimit: 4Gi
      - name: issued
        secret:
          secretName: lockgate-redaction-keys
          defaultMode: 288
      - name: shm
        emptyDir:
          medium: Memory
          sizeLimit: 512Mi
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/component: redaction-worker
---
apiVersion: v1
kind: Service
metadata:
  name: redaction-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: redaction-api
spec:
  selector:
    app.kubernetes.io/component: redaction-api
  ports:
  - name: web
    port: 8080
    targetPort: web
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redaction-api
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: redaction-api
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: redaction-api
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redaction-worker
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: redaction-worker
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: redaction-worker
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: redaction-worker
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: redaction-worker
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: redaction-worker
  minReplicas: 2
  maxReplicas: 4
  metrics:
  - type: External
    external:
      metric:
        name: lockgate_queue_depth
        selector:
          matchLabels:
            queue: redaction.work
      target:
        type: AverageValue
        averageValue: '20'
  behavior:
    scaleDown:
      stabilizationWindowSeconds: 600
