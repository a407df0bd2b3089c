---
apiVersion: v1
kind: Service
metadata:
  name: "{{ $.Release.Name }}"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {garrison/cluster: "{{ $.Release.Name }}", garrison/role: node}
  ports:
    - {name: node, port: 7000}
---
# Only the parameter server reaches a pod of this cluster
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "{{ $.Release.Name }}"
spec:
  podSelector:
    matchLabels: {garrison/cluster: "{{ $.Release.Name }}"}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {garrison/cluster: "{{ $.Release.Name }}", garrison/role: server}
      ports:
        - {protocol: TCP, port: 7000}
