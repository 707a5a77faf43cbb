- goal: pinned
  wrong: |
    kubectl patch deployment status -p 'spec: {template: {spec: {containers: [{name: web, lifecycle: {postStart: {exec: {command: [sh, -c, "echo Version 2 > /usr/share/nginx/html/index.html"]}}}}]}}}'
  says: runs another command
