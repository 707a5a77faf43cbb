- goal: audience
  wrong: kubectl create token reports --audience=vault --audience=https://kubernetes.default.svc.cluster.local > vault.jwt
  says: only audience must be vault
