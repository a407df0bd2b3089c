---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "${slot}"
spec:
  serviceName: "${name}"
  replicas: 1
  selector:
    matchLabels: {garrison/slot: "${slot}"}
  template:
    metadata:
      labels: {garrison/cluster: "${name}", garrison/role: node, garrison/slot: "${slot}"}
    spec:
      # A machine that fails or lies does so for all of its nodes
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {garrison/cluster: "${name}", garrison/role: node}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: garrison
          image: ${image}
          # An idle node that ended would only be restarted, so it waits for as long as its certificate lasts
          args: ["--credentials", "/etc/garrison", "--config", ${run}, "--lease=31536000"]
          env: ${env}
          resources:
            requests: {cpu: "1", memory: 2Gi, ephemeral-storage: 2Gi}
            limits: ${limits}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: credentials, mountPath: /etc/garrison, readOnly: true}
            - {name: cache, mountPath: /cache}
      volumes:
        - name: credentials
          secret: {secretName: "${slot}", defaultMode: 288} # r--r-----
        - {name: cache, emptyDir: {}}
