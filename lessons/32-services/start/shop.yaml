# The Services of the API and the cache are missing: the learner writes them.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: orrery.dev/shop/web:1.0
        env:
        - {name: API_URL, value: "http://api"}
        readinessProbe:
          httpGet: {path: /readyz, port: 8080}
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: NodePort
  selector: {app: web}
  ports:
  - {port: 80, targetPort: 8080, nodePort: 30080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 3
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      # Otherwise the Service db would set DB_PORT to a URL.
      enableServiceLinks: false
      containers:
      - name: api
        image: orrery.dev/shop/api:1.0
        ports:
        - {name: http, containerPort: 8080}
        env:
        - {name: DB_HOST, value: db}
        - {name: DB_USER, value: shop}
        - {name: DB_PASSWORD, value: not-really-secret}
        - {name: CACHE_HOST, value: carts}
        # A Pod starts more slowly than it stops, so that a rollout visibly replaces one at a time.
        - {name: STARTUP_SECONDS, value: "4"}
        - {name: SHUTDOWN_DELAY_SECONDS, value: "2"}
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
spec:
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - name: postgres
        image: postgres:17
        env:
        - {name: POSTGRES_USER, value: shop}
        - {name: POSTGRES_PASSWORD, value: not-really-secret}
---
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  selector: {app: db}
  ports:
  - port: 5432
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
spec:
  selector:
    matchLabels: {component: cache}
  template:
    metadata:
      labels: {component: cache}
    spec:
      containers:
      - name: redis
        image: redis:7.4
        ports:
        - {name: redis, containerPort: 6379}
