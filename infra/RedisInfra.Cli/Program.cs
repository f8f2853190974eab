using RedisInfra.Cli;
using RedisInfra.Cli.Common;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Resp;

return await Invocation.RunAsync(Root.Create, args, failure => failure is KubeException || failure.IsRequestFailure());
