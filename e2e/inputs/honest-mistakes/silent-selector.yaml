timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context maple
          # The Service still selects track=stable.
          k get deploy gallery -o yaml | sed 's/^  name: gallery/  name: canary/; s/track: stable/track: canary/; s/Version 1/Version 2/; s/replicas: 4/replicas: 1/' | k create -f -
          k scale deploy gallery --replicas 3
