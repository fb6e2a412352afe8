# Written by ../make.py from its tables; change those.
apiVersion: v1
kind: ConfigMap
metadata:
  name: lockgate-operator
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: lockgate-operator
data:
  LOCKGATE_DATABASE_URL: postgresql+psycopg://operator@database.example/lockgate?sslmode=verify-full&sslrootcert=/data/keys/ca.pem
  LOCKGATE_BUS_URL: amqps://operator@broker.example:5671/lockgate
  BACKUPS: /backups
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: backup
spec:
  schedule: 30 2 * * *
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/part-of: lockgate
            app.kubernetes.io/component: operator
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
            - backup
            - nightly
            - /backups
            envFrom:
            - configMapRef:
                name: lockgate
            - configMapRef:
                name: lockgate-storage
            - configMapRef:
                name: lockgate-operator
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop:
                - ALL
            resources:
              requests:
                cpu: 100m
                memory: 512Mi
              limits:
                cpu: '2'
                memory: 3Gi
            volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: transparency-log
              mountPath: /data/transparency-log
            - name: backups
              mountPath: /backups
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
              secretName: lockgate-operator-keys
              defaultMode: 288
          - name: transparency-log
            persistentVolumeClaim:
              claimName: transparency-log
          - name: backups
            persistentVolumeClaim:
              claimName: backups
          restartPolicy: Never
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: operator
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: operator
spec:
  schedule: 30 5 * * *
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/part-of: lockgate
            app.kubernetes.io/component: operator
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
            - fsck
            - --running
            - --notify
            envFrom:
            - configMapRef:
                name: lockgate
            - configMapRef:
                name: lockgate-storage
            - configMapRef:
                name: lockgate-operator
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop:
                - ALL
            resources:
              requests:
                cpu: 100m
                memory: 512Mi
              limits:
                cpu: '2'
                memory: 3Gi
            volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: transparency-log
              mountPath: /data/transparency-log
            - name: backups
              mountPath: /backups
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
              secretName: lockgate-operator-keys
              defaultMode: 288
          - name: transparency-log
            persistentVolumeClaim:
              claimName: transparency-log
          - name: backups
            persistentVolumeClaim:
              claimName: backups
          restartPolicy: Never
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: shell
  namespace: lockgate
  labels:
    app.kubernetes.io/part-of: lockgate
    app.kubernetes.io/component: shell
spec:
  schedule: 0 0 1 1 *
  concurrencyPolicy: Forbid
  suspend: true
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/part-of: lockgate
            app.kubernetes.io/component: operator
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
            args: []
            envFrom:
            - configMapRef:
                name: lockgate
            - configMapRef:
                name: lockgate-storage
            - configMapRef:
                name: lockgate-operator
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop:
                - ALL
            resources:
              requests:
                cpu: 100m
                memory: 512Mi
              limits:
                cpu: '2'
                memory: 3Gi
            volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: transparency-log
              mountPath: /data/transparency-log
            - name: backups
              mountPath: /backups
            command:
            - sleep
            - 8h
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
              secretName: lockgate-operator-keys
              defaultMode: 288
          - name: transparency-log
            persistentVolumeClaim:
              claimName: transparency-log
          - name: backups
            persistentVolumeClaim:
              claimName: backups
          restartPolicy: Never
