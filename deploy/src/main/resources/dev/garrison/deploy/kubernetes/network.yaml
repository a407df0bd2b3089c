---
apiVersion: v1
kind: Service
metadata:
  name: "${name}"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {garrison/cluster: "${name}", garrison/role: node}
  ports:
    - {name: node, port: ${port}}
---
# Only the parameter server reaches a pod of this cluster
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "${name}"
spec:
  podSelector:
    matchLabels: {garrison/cluster: "${name}"}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {garrison/cluster: "${name}", garrison/role: server}
      ports:
        - {protocol: TCP, port: ${port}}
