timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context cedar
          # The taint is removed by hand, and comes back.
          k taint node node-3 node.kubernetes.io/disk-pressure-
