timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context maple
          # Wrong namespace.
          k create job payroll --image=busybox:1.37 --dry-run=client -o yaml -- echo chunk done | yq '.spec.completions=4 | .spec.parallelism=2 | .spec.backoffLimit=4' | k -n default apply -f -
