/** Whether a command line reads values from standard input. */
export const readsValues = (argv: readonly string[]): boolean => argv.some((word) => /^(-f=?|--values=)?-$/.test(word))
