using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>Runs before the servers exist, and refuses a restore or a takeover that can't be done.</summary>
internal sealed class DataImportCheck(string name, DataImport.Args args, CustomResourceOptions options)
    : RedisInfraResource<DataImportCheck, DataImport.Args>(name, args, options);

/// <summary>Copies the keys of a backup or of a running Redis, once the servers accept keys.</summary>
internal sealed class DataImport(string name, DataImport.Args args, CustomResourceOptions options)
    : RedisInfraResource<DataImport, DataImport.Args>(name, args, options)
{
    internal sealed class Args : SpecArgs<object>
    {
        private Args(string kind, Output<object> spec)
            : base(spec) => Kind = kind;

        /// <summary>"restore", "restoreLock" or "takeover". It says what type the record has.</summary>
        [Input("kind", required: true)]
        public Input<string> Kind { get; }

        /// <summary>For a restore: the Job of this step.</summary>
        [Input("job")]
        public Input<JobSpecArgs>? Job { get; set; }

        /// <summary>For a takeover: the password of the source.</summary>
        [Input("password"), Secret]
        public Input<string>? Password { get; set; }

        /// <summary>For a takeover: the password of the source's Sentinels.</summary>
        [Input("sentinelPassword"), Secret]
        public Input<string>? SentinelPassword { get; set; }

        /// <summary>
        /// For a takeover: the passwords of the deployment's users, by <see cref="DeclaredLogin.Key"/>. Spaces are
        /// between them. The first is the current password, which is empty if it is generated.
        /// </summary>
        [Input("ownPasswords"), Secret]
        public InputMap<string>? OwnPasswords { get; set; }

        public static Args Create<TSpec>(string kind, Output<TSpec> spec) where TSpec : notnull =>
            new(kind, spec.Apply(object (record) => record));
    }
}
