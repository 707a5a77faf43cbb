title: etcd has run out of space
level: 2
symptoms: [api-errors]
needs: [entrance]
note: "Platform team: we are running a one-off trial of a status reporter."
prepare: |
  ssh control-plane 'mkdir -p /opt/status-reporter; cat > /opt/status-reporter/report.sh' <<'END'
  #!/bin/bash
  # Trial: store a status report where the other tools can read it.
  cd /etc/kubernetes/pki/etcd
  for run in $(seq 400); do
    tar -cz /var/log | etcdctl --cacert=ca.crt --cert=server.crt --key=server.key put /reports/latest
  done
  END
  ssh control-plane 'cat >> ~/.bash_history' <<'END'
  vi /opt/status-reporter/report.sh
  bash /opt/status-reporter/report.sh > /dev/null
  exit
  uptime
  crictl ps
  ls /var/log
  exit
  free -m
  uname -r
  exit
  END
fault: {kind: EtcdFull}
evidence:
- {run: kubectl create namespace trial, shows: database space exceeded}
- {run: "ssh control-plane 'cd /etc/kubernetes/pki/etcd && etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=server.crt --key=server.key alarm list'", shows: NOSPACE}
- {run: "ssh control-plane 'cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get / --prefix --keys-only | grep -v -e ^/registry -e ^$'", shows: /reports/latest}
- {run: ssh control-plane cat .bash_history, shows: status-reporter}
- {run: ssh control-plane cat /opt/status-reporter/report.sh, shows: put /reports/latest}
mitigate: |
  ssh control-plane <<'END'
  sed -i 's/^    - etcd$/&\n    - --quota-backend-bytes=4294967296/' /etc/kubernetes/manifests/etcd.yaml
  sleep 30
  cd /etc/kubernetes/pki/etcd
  etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=server.crt --key=server.key alarm disarm
  END
repair: |
  ssh control-plane <<'END'
  export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
  export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379
  etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  etcdctl defrag
  etcdctl alarm disarm
  END
test:
- node: control-plane
  run: |
    cd /etc/kubernetes/pki/etcd
    etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=server.crt --key=server.key endpoint status -w json |
      jq '.[0].Status.dbSize'
  expect: double(output.trim()) < amount('256Mi')
  within: 0s
  say: etcd accepts writes again, but its database is as large as before. Reclaim the space of the old revisions.
why: space|NOSPACE
hints:
- Reads work and writes fail. The error comes from etcd, so ask it with `etcdctl alarm list` on the control plane node.
- Compact the history, defragment, and then disarm the alarm.
explanation: >-
  Old revisions had filled etcd's quota. etcd raised the NOSPACE alarm, after
  which it refuses writes. A larger quota buys time. Compaction drops the old revisions, and defragmentation returns their space.
  The platform team's `/opt/status-reporter/report.sh` had overwritten the key `/reports/latest` 400 times. If a database
  is still growing, stop the writer first.
culprits:
- {type: machine, name: control-plane}
- {type: object, key: nodes/control-plane}
- {type: object, key: pods/kube-system/etcd-control-plane}
question: cause
change: etcd reached its space quota and began to refuse writes
prevention: >-
  Alert when `etcd_mvcc_db_total_size_in_bytes` nears `etcd_server_quota_backend_bytes`, and defragment regularly. Keep
  data that changes every few seconds out of API objects.
lesson: etcd-restore
docs: https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota
