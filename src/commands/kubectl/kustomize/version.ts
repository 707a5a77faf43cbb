export const kustomizeVersion = "v5.8.1"
