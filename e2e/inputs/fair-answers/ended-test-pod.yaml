timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context maple
          # The label is tried on a test Pod first, which has ended.
          k run test --image=busybox -l clearance=gold --restart=Never -- wget -qO- -T2 store
          k patch deploy pricing -p '{"spec":{"template":{"metadata":{"labels":{"clearance":"gold"}}}}}'
