timeline:
  - name: answer
    when: since('alert') >= duration('2s')
    do:
      run:
        shell: answer
        line: |-
          # The deadline that the last change added is removed.
          k -n jobs patch cj report --type json -p '[{"op":"remove","path":"/spec/jobTemplate/spec/activeDeadlineSeconds"}]'
