timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context cedar
          # The Dockerfile is corrected after the build, and the image is not built again.
          cd ~/cedar
          echo 'USER 1001' >> Dockerfile
          docker build -t cedar/invoices:1 .
          echo 'ENV MODE=stream' >> Dockerfile
