timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context maple
          # A copy made by kubectl debug is left behind.
          k debug $(k get po -o name | head -1) --image=busybox --copy-to=search-debug -- sleep 3600
          k set env deploy/search CALLS=http://backend.maple-shared:9200
