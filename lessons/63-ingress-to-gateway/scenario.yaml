apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: ingress-to-gateway
spec:
  addons: [ingress-nginx, gateway]
  openWhen: objects('Ingress').all(i, has(i.status.loadBalancer.ingress))
  timeline:
  - name: site
    at: 0s
    reveal: Never
    do:
      run: |-
        openssl req -x509 -noenc -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
        kubectl create secret tls shop-cert --cert=tls.crt --key=tls.key
        echo "$(minikube ip) shop.example" | sudo tee -a /etc/hosts
  # Simulated users have no DNS cache, so these steps move them as their cached answers would expire.
  - name: cached
    title: The DNS record changes
    when: "since('expiring') > duration('0s')"
    do: {traffic: {name: old-address, to: ingress/web, rps: 3}}
  - name: fewer
    when: "since('cached') > duration('10s')"
    do: {traffic: {name: old-address, rps: 2}}
  - name: some
    after: fewer
    do: {traffic: {name: new-address, to: gateway/shop, host: shop.example, path: /, rps: 1}}
  - name: few
    when: "since('cached') > duration('35s')"
    do: {traffic: {name: old-address, rps: 1}}
  - name: most
    after: few
    do: {traffic: {name: new-address, rps: 2}}
  - name: expired
    title: The TTL has passed
    when: "since('cached') > duration('60s')"
    do: {traffic: {name: old-address, rps: 0}}
  - name: all
    after: expired
    do: {traffic: {name: new-address, rps: 3}}
