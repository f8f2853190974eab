using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Security;

/// <summary>The objects that the inputs of an IssuedCertificate declare.</summary>
internal static class IssuedCertificateObjects
{
    extension(Inputs<IssuedCertificateSpec> inputs)
    {
        public KubeObjectRef Certificate => KubeObjectRef.FromManifest(inputs.Spec.Certificate);

        /// <summary>The Secret that cert-manager writes.</summary>
        public KubeObjectRef Secret => new("v1", "Secret", inputs.Certificate.Namespace, inputs.Certificate.Name);

        /// <summary>The name of the Certificate in messages.</summary>
        public string Where => $"Certificate \"{inputs.Certificate.Namespace}/{inputs.Certificate.Name}\"";
    }
}
