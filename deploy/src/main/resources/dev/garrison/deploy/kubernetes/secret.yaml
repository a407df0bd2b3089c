---
apiVersion: v1
kind: Secret
metadata:
  name: "${slot}"
data:
  ${file}: ${contents}
