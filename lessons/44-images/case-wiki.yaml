apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: wiki}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        mkdir ~/wiki && cd ~/wiki
        cat > Dockerfile <<'END'
        FROM orrery.dev/server:1
        ENV PORT=5000
        EXPOSE 80
        END
        docker build -q -t wiki:1 .
        docker run -d --name wiki -p 9000:80 wiki:1
        docker run -d --name repaired -p 9001:5000 wiki:1
  experiment:
    duration: 15s
  goals:
  - name: key
    expect: >-
      !reaches('laptop', 'http://localhost:9000') && reaches('laptop', 'http://localhost:9001')
