timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context maple
          # Keeps get on nodes/proxy.
          k delete clusterrole maple-agent
          k create clusterrole maple-agent --verb=get --resource=nodes/proxy,nodes/stats
