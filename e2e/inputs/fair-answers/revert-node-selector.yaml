timeline:
  - name: answer
    when: since('alert') >= duration('2s')
    do:
      run:
        shell: answer
        line: |-
          # The node selector that the release added is removed.
          k -n channels patch deploy portal --type json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
