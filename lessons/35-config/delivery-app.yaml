apiVersion: v1
kind: ConfigMap
metadata: {name: shop}
data: {banner: Summer sale}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      volumes: [{name: shop, configMap: {name: shop}}]
      containers:
      - name: web
        image: orrery.dev/server:1
        {{ use == 'variable' ? 'envFrom: [configMapRef: {name: shop}]' : 'volumeMounts: [{name: shop, mountPath: /config' + (use == 'subPath' ? '/banner, subPath: banner' : '') + '}]' }}
