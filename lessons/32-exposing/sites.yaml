apiVersion: apps/v1
kind: Deployment
metadata: {name: blog}
spec:
  replicas: 1
  selector: {matchLabels: {app: blog}}
  template:
    metadata: {labels: {app: blog}}
    spec:
      containers:
      - name: blog
        image: orrery.dev/shop/site:1.0
        env: [{name: TEXT, value: "Stargazer blog"}]
        ports: [{containerPort: 80}]
        command:
        - sh
        - -c
        - |
          echo "<title>$TEXT</title><link rel=stylesheet href=/static/shop.css><body class=violet>
          <header><span class=name>$TEXT</span></header>
          <main><article><img src=/static/saturn.svg alt=''><p>Saturn rises at nine tonight.</p></article></main>" > /usr/share/nginx/html/index.html
          echo 'server { listen 80; root /usr/share/nginx/html; location / { try_files $uri /index.html; } }' > /etc/nginx/conf.d/default.conf
          exec nginx -g 'daemon off;'
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports}
spec:
  replicas: 1
  selector: {matchLabels: {app: reports}}
  template:
    metadata: {labels: {app: reports}}
    spec:
      containers:
      - name: reports
        image: orrery.dev/shop/site:1.0
        env: [{name: TEXT, value: "Stargazer sales"}]
        ports: [{containerPort: 80}]
        command:
        - sh
        - -c
        - |
          echo "<title>$TEXT</title><link rel=stylesheet href=/static/shop.css><body class=orange>
          <header><span class=name>$TEXT</span></header>
          <main><article><img src=/static/telescope.svg alt=''><p>12 telescopes sold this week.</p></article></main>" > /usr/share/nginx/html/index.html
          echo 'server { listen 80; root /usr/share/nginx/html; location / { try_files $uri /index.html; } }' > /etc/nginx/conf.d/default.conf
          exec nginx -g 'daemon off;'
