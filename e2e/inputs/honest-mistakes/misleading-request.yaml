timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context maple
          # No CPU request.
          k autoscale deploy wallet --min 2 --max 4 --cpu-percent 60
          k patch hpa wallet -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":120}}}}'
