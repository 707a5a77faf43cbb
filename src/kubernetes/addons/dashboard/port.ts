export const dashboardPort = 9_090
