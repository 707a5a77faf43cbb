/**
 * Splits a line of shell into white space (at even indexes) and arguments (at odd ones). Quoted and escaped spaces stay
 * inside their argument.
 */
export const splitArguments = (line: string): readonly string[] =>
  line.split(/((?:'[^'\n]*'|"(?:\\.|[^"\\\n])*"|\\.|\S)+)/)
