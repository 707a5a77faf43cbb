- goal: permitted
  wrong: |
    kubectl create role a --verb=get,list,watch,create,update,patch --resource=websites,deployments
    kubectl create rolebinding a --role=a --serviceaccount=default:website-operator
  says: may now
