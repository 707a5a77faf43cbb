# A cinema's booking system. Six of its images
# are not simulated, so stand-ins run instead,
# and call the addresses in their variables:
#
#   web -> bookings -> seats -> seats-db
#   web -> films -> cache
#   web -> suggestions (optional) -> films
#   bookings -> queue <- mailer
#
# Send traffic to web, and then run:
#   kubectl scale deployment seats-db --replicas=0
#   kubectl logs deployment/web --tail=3
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: example.com/cinema/web:1
        env:
        - name: FILMS_URL
          value: http://films
        - name: BOOKINGS_URL
          value: http://bookings
        - name: SUGGESTIONS_URL
          value: http://suggestions
        - name: ORRERY_CALLS
          value: suggestions=optional
        ports:
        - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: LoadBalancer
  selector:
    app: web
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: films
spec:
  replicas: 1
  selector:
    matchLabels:
      app: films
  template:
    metadata:
      labels:
        app: films
    spec:
      containers:
      - name: films
        image: example.com/cinema/films:1
        env:
        - name: CACHE_ADDR
          value: cache:6379
        ports:
        - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: films
spec:
  selector:
    app: films
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: suggestions
spec:
  replicas: 1
  selector:
    matchLabels:
      app: suggestions
  template:
    metadata:
      labels:
        app: suggestions
    spec:
      containers:
      - name: suggestions
        image: example.com/cinema/suggestions:1
        env:
        - name: FILMS_URL
          value: http://films
        ports:
        - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: suggestions
spec:
  selector:
    app: suggestions
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bookings
spec:
  replicas: 1
  selector:
    matchLabels:
      app: bookings
  template:
    metadata:
      labels:
        app: bookings
    spec:
      containers:
      - name: bookings
        image: example.com/cinema/bookings:1
        env:
        - name: SEATS_URL
          value: http://seats
        - name: QUEUE_URL
          value: amqp://queue:5672
        ports:
        - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: bookings
spec:
  selector:
    app: bookings
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seats
spec:
  replicas: 1
  selector:
    matchLabels:
      app: seats
  template:
    metadata:
      labels:
        app: seats
    spec:
      containers:
      - name: seats
        image: example.com/cinema/seats:1
        env:
        - name: DB_HOST
          value: seats-db
        - name: DB_PORT
          value: "5432"
        ports:
        - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: seats
spec:
  selector:
    app: seats
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mailer
  template:
    metadata:
      labels:
        app: mailer
    spec:
      containers:
      - name: mailer
        image: example.com/cinema/mailer:1
        env:
        - name: QUEUE_URL
          value: amqp://queue:5672
        - name: SMTP_HOST
          value: smtp.example.com
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seats-db
spec:
  replicas: 1
  selector:
    matchLabels:
      app: seats-db
  template:
    metadata:
      labels:
        app: seats-db
    spec:
      containers:
      - name: seats-db
        image: postgres:17
        env:
        - name: POSTGRES_PASSWORD
          value: example
        ports:
        - containerPort: 5432
---
apiVersion: v1
kind: Service
metadata:
  name: seats-db
spec:
  selector:
    app: seats-db
  ports:
  - port: 5432
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache
spec:
  replicas: 1
  selector:
    matchLabels:
      app: cache
  template:
    metadata:
      labels:
        app: cache
    spec:
      containers:
      - name: cache
        image: redis:8
        ports:
        - containerPort: 6379
---
apiVersion: v1
kind: Service
metadata:
  name: cache
spec:
  selector:
    app: cache
  ports:
  - port: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: queue
spec:
  replicas: 1
  selector:
    matchLabels:
      app: queue
  template:
    metadata:
      labels:
        app: queue
    spec:
      containers:
      - name: queue
        image: rabbitmq:4
        ports:
        - containerPort: 5672
---
apiVersion: v1
kind: Service
metadata:
  name: queue
spec:
  selector:
    app: queue
  ports:
  - port: 5672
