/** The ID of the file input that opens a cluster file. Only such an input can show the browser's file picker. */
export const fileField = "cluster-file"

export const chooseFile = (): void => document.getElementById(fileField)?.click()
