timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context cedar
          # next gets a rule of its own, so the first rule takes every request.
          k patch httproute reports --type merge -p '{"spec":{"rules":[{"backendRefs":[{"name":"stable","port":80,"weight":60}]},{"backendRefs":[{"name":"next","port":80,"weight":40}]}]}}'
